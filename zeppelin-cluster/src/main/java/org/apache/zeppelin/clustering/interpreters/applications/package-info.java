// SPDX-License-Identifier: Apache-2.0
/**
 * Interpreter processes as applications of a resource manager, such as YARN. {@link
 * org.apache.zeppelin.clustering.interpreters.applications.LaunchMark} ties an application to one
 * claim, and has the rules that follow from it. Nothing here has a thread, a clock or a socket.
 *
 * <p>Do not undo these decisions, besides those in docs/design/processes.md:
 *
 * <ul>
 *   <li><b>Require a proof from the last server, too.</b> The others can have started again, behind
 *       a firewall that refuses connections.
 *   <li><b>Ask the resource manager before a cancel ends a process in client mode.</b> The record
 *       can be old, and the process can have variables by then.
 *   <li><b>Keep the tags out of the stored properties of a process.</b> Its successor would get
 *       them, and look like its own rival.
 * </ul>
 *
 * <h2>On YARN</h2>
 *
 * <p>Only a majority of the servers may end applications, because a single server cannot tell
 * whether the others still use them. If they stop one after the other, the last one logs a command
 * to kill each application that is left. An application without a process is usually killed within
 * 20 s. If the ResourceManager restarts without its applications, a waiting paragraph fails, and
 * the next run starts a new process.
 *
 * <p>If YARN's ACLs protect the application of a user, the server impersonates that user, as {@code
 * --proxy-user} does. With {@code yarn.webapp.filter-entity-list-by-user} in its {@code
 * yarn-site.xml}, a server finds only the applications of users for whom it has started or taken
 * over a process.
 *
 * <p>A launch keeps the tags and files of the interpreter setting, {@code SPARK_SUBMIT_OPTIONS},
 * Spark's file of properties and {@code flink-conf.yaml}. The module does not read Flink's {@code
 * config.yaml}.
 *
 * <p>After a restart of all servers, they take over each process that can connect to them by their
 * host names. These applications remain, and health lists them:
 *
 * <ul>
 *   <li>an application that was waiting in its queue. It ends by itself when it gets a container;
 *   <li>a process that hangs, or lacks the small jar;
 *   <li>Flink's cluster in the mode {@code yarn}.
 * </ul>
 *
 * <h2>In Kubernetes</h2>
 *
 * <p>The cluster follows a pod like an application on YARN.
 *
 * <p>The objects of a site's templates get two more labels: {@code zeppelin-cluster-IDENTITY}, and
 * one for their launch. The cluster deletes only objects of its own launches, and of these kinds:
 * pods, services, roles, role bindings, ingresses and ConfigMaps.
 */
package org.apache.zeppelin.clustering.interpreters.applications;
