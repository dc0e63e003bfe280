package dev.inlay.internal.blockhound;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/**
 * Lets an event loop wait for a lock, as it may for a monitor. BlockHound sees a lock only when another thread happens to hold it, and its
 * error leaves a waiter in the lock's queue that holds up all later ones.
 *
 * <p>Only Inlay's tests register it: the checks of an application stay as strict as they are.
 */
public final class ContendedLocks implements BlockHoundIntegration {

    @Override
    public void applyTo(BlockHound.Builder builder) {
        for (Class<?> lock : List.of(
                ReentrantLock.class, ReentrantReadWriteLock.ReadLock.class, ReentrantReadWriteLock.WriteLock.class)) {
            builder.allowBlockingCallsInside(lock.getName(), "lock");
        }
    }
}
