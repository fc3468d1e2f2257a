// SPDX-License-Identifier: Apache-2.0
/**
 * Logins that count on all servers: Shiro's sessions and websocket tickets.
 *
 * <p>{@link SharedLogins} is the entry point. {@link SessionTakeover} gives its store to Shiro.
 *
 * <p>The adapter to Zeppelin's tickets is {@code zeppelin.login.LoginGateway}.
 *
 * <p>An idle login ends after its timeout, the interval at which its use is written, and 5 minutes
 * for different clocks.
 *
 * <h2>Records</h2>
 *
 * <ul>
 *   <li>{@code login/<digest>} is a session of Shiro, in named fields. The objects of pac4j and PAM
 *       are JSON, encrypted with a key that is derived from the session's id.
 *   <li>{@code token/<digest>} has the principals and the expiry of an API token. The token has 256
 *       random bits, so its digest is a plain SHA-256.
 *   <li>{@code lock-out/<user>} names a user, in lower case, whose logins, jobs, firings and
 *       warm-ups all servers refuse.
 * </ul>
 *
 * <p>The websocket ticket is a digest of the session's id, and the key of the entry is a digest of
 * the ticket. All servers therefore issue the same ticket, and the log reveals neither. Zeppelin
 * gets only placeholders, because it writes tickets to its log file.
 *
 * <p>Each server looks up roles in its own Shiro configuration, and caches them for 10 s.
 *
 * <h2>Do not undo</h2>
 *
 * <ul>
 *   <li><b>Give Shiro no cache for sessions.</b> One server would accept sessions that have ended
 *       on another.
 *   <li><b>End background programs only at a lock-out.</b> A plain server lets them survive a
 *       restart of their interpreter. They have lost their parent, so each server finds them by an
 *       inherited variable ({@code UserMarks}).
 *   <li><b>Delete expired tokens by no timer.</b> One wrong clock would delete them all.
 * </ul>
 *
 * <h2>Tokens and roles</h2>
 *
 * <p>A token cannot create a token, log in, or get a ticket for websockets. It skips the login of
 * Knox, Kerberos and pac4j. Bearer tokens that do not begin with {@code zct_} are passed to the
 * Shiro realm. Each server checks the expiry with its own clock. A server without the account
 * refuses the user's tokens, and they are deleted once no server has the account.
 *
 * <p>If a directory does not answer and the server has no recent roles, a request waits up to 10 s.
 * It then fails with status 500, like a login, and health reports that. A login with PAM keeps the
 * groups that the user had on the machine of the login. With OpenID Connect, the next request
 * renews an expired token. If that fails, the user must log in again.
 */
package org.apache.zeppelin.clustering.login;
