/**
 * Distributed locks, which let one instance of an application at a time do a piece of work.
 *
 * <p>Inject {@link dev.inlay.lock.LockClient}, which the starter auto-configures. This call waits up to ten seconds for
 * the lock {@code report}, runs the function, and releases the lock:
 *
 * <pre>{@code
 * String create() {
 *     return locks.blocking().withLock("report", Duration.ofSeconds(10), lock -> write(lock.fencingToken()));
 * }
 * }</pre>
 *
 * <p>A lock excludes only the processes that use the same lock store. Without a cluster, Redis or a configured store,
 * that store is a local file, which excludes only processes on the same machine.
 *
 * <p>{@link dev.inlay.lock.LockStore} is for the authors of new stores. The guide is {@code docs/locks.md}.
 */
@NullMarked
package dev.inlay.lock;

import org.jspecify.annotations.NullMarked;
