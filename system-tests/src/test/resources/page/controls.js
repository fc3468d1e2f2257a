/* SPDX-License-Identifier: Apache-2.0 */
/* Uses each control of a note once, in both web interfaces. What a control opens comes next. */
(() => {
  const CONTROLS = 'a, button, input, select, label, [ng-click], [nz-menu-item], .ant-select, .ant-select-item,'
    + ' .ant-tag-close-icon, zeppelin-elastic-input p, .remove-button';
  const PLACES = 'zeppelin-notebook, [ng-view], .cdk-overlay-container, .bootstrap-dialog';

  /** These leave the version, belong to the list of notes or to an editor, or close a dialog. */
  const OTHERS = '[ng-click^=visitRevision], li:has(> nz-divider + em), [nztooltiptitle="Set revision"], [ng-click^=setNoteRevision],'
    + ' zeppelin-node-list *, a[href]:not([href=""]), .ace_editor *, .monaco-editor *, .ant-modal-close, .close';

  const seen = new Set();
  const waiting = [];

  function nameOf(control) {
    const attributes = ['ng-click', 'ng-model', 'nztooltiptitle', 'uib-tooltip', 'nzpopconfirmtitle'].map((name) => control.getAttribute(name));
    const box = control.closest('zeppelin-notebook-paragraph, .paragraph-col');
    const dialog = control.closest('.ant-modal, .ant-popover, .bootstrap-dialog');
    return [
      box && `paragraph ${[...box.parentElement.children].indexOf(box)}`,
      dialog?.textContent.trim().slice(0, 40),
      control.closest('.form-item, .form-group')?.querySelector('label')?.textContent.trim(),
      control.localName,
      control.type,
      control.matches('input') && control.parentElement.classList[0],
      ...attributes,
      control.querySelector('[class*=anticon-]')?.className.match(/anticon-\S+/)[0],
      control.localName === 'select' ? '' : control.textContent.trim().slice(0, 30),
    ].filter(Boolean).join(' ').replace(/\s+/g, ' ');
  }

  function use(control) {
    const fire = (event) => control.dispatchEvent(event);
    if (control.matches('select')) {
      control.selectedIndex = (control.selectedIndex + 1) % control.length;
      fire(new Event('change', {bubbles: true}));
    } else if (control.matches('input:not([type=checkbox], [type=radio])')) {
      control.focus();
      control.value = '7';
      ['input', 'change'].forEach((type) => fire(new Event(type, {bubbles: true})));
      ['keydown', 'keypress', 'keyup'].forEach((type) =>
        fire(new KeyboardEvent(type, {key: 'Enter', keyCode: 13, which: 13, bubbles: true})));
      control.blur();
    } else {
      control.click();
    }
  }

  /* A link or a download in a new tab would put this page into the background, where it is not drawn. */
  window.open = () => null;
  addEventListener('click', (event) => event.target.closest('a[target]') && event.preventDefault(), true);

  /** Uses one control, and resolves to its name when the page has drawn the effect. Empty if none is left. */
  window.useNextControl = () => {
    const fresh = [...document.querySelectorAll(CONTROLS)]
      .filter((each) => each.closest(PLACES) && !each.matches(OTHERS) && !each.disabled && !waiting.includes(each));
    /* The last one is used first. In a dialog, it is the button that agrees. */
    waiting.push(...fresh.filter((each) => !seen.has(nameOf(each))));
    for (let control = waiting.pop(); control; control = waiting.pop()) {
      const name = nameOf(control);
      if (control.isConnected && !seen.has(name)) {
        seen.add(name);
        use(control);
        return new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => resolve(name))));
      }
    }
    return '';
  };
})();
