package dev.inlay.lock;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import java.time.Duration;
import reactor.core.publisher.Mono;

/**
 * The interface of lock store components. Each operation is atomic, and locks expire by the clock of the store, not by that of the
 * caller. Keys and owners are compared exactly; they are valid Unicode, not empty, and without NUL characters.
 */
@ComponentCategory("lock")
public interface LockStore extends Component {

    /**
     * Acquires a lock unless somebody holds it, be it the same owner.
     *
     * @param expiry at least a millisecond
     * @return the fencing token, which is positive and greater than all earlier ones of this key; empty if the lock is held
     */
    Mono<Long> tryLock(String key, String owner, Duration expiry);

    /**
     * Lets a lock of this owner expire after this time from now.
     *
     * @return false, and changes nothing, if the lock has expired or belongs to another owner
     */
    Mono<Boolean> renew(String key, String owner, Duration expiry);

    /** Releases a lock if this owner holds it. */
    Mono<UnlockStatus> unlock(String key, String owner);
}
