/* SPDX-License-Identifier: Apache-2.0 */
/* Adds the page "Cluster" to the menus of both web interfaces, after "Job". Zeppelin builds them later. */
(function () {
  var page = location.pathname.replace(/[^/]*$/, '') + 'api/cluster/console/';
  /* The page sends users here for a login. Both interfaces have the menu only after it. */
  var BACK = 'zeppelin-cluster-back';
  var back = null;
  try {
    if (location.search === '?then=cluster') {
      sessionStorage.setItem(BACK, location.hash);
      history.replaceState(null, '', location.pathname);
    }
    back = sessionStorage.getItem(BACK);
  } catch (blocked) {
    /* Without a storage, the user stays in Zeppelin. */
  }
  function add() {
    var job = !document.getElementById('cluster-page') && document.querySelector('li a[href$="#/jobmanager"]');
    if (job) {
      var item = job.closest('li').cloneNode(true);
      var link = item.querySelector('a');
      item.id = 'cluster-page';
      item.classList.remove('ant-menu-item-selected');
      link.href = page;
      link.textContent = 'Cluster';
      job.closest('li').after(item);
      if (back !== null) {
        sessionStorage.removeItem(BACK);
        location.replace(page + back);
      }
    }
  }
  new MutationObserver(add).observe(document.documentElement, {childList: true, subtree: true});
  /* The classic interface also has a link to the page of the old cluster mode. */
  document.addEventListener('click', function (event) {
    if (event.target.closest('a[href="#/cluster"]')) {
      event.preventDefault();
      event.stopPropagation();
      location.href = page;
    }
  }, true);
  /* With automatic versions, the list of revisions can be longer than the window. */
  document.head.appendChild(document.createElement('style')).textContent =
    '.ant-dropdown-menu:has(nz-divider + em) {max-height: 70vh; overflow-y: auto}' +
    '[aria-labelledby=revisionsDropdown] {max-height: 70vh; overflow-y: auto}';
  add();
})();
