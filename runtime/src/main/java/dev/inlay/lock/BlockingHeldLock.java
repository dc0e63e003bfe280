package dev.inlay.lock;

/** A {@link HeldLock} for try-with-resources. Thread-safe. */
public interface BlockingHeldLock extends AutoCloseable {

    /** The name of what is locked. */
    String resource();

    /** See {@link HeldLock#fencingToken()}. */
    long fencingToken();

    /** See {@link HeldLock#isHeld()}. */
    boolean isHeld();

    /** Calls a listener when the lock {@linkplain HeldLock#whenLost() is lost}, or if it already is, on another thread that may block. */
    void onLost(Runnable listener);

    /** Releases the lock, also if it was lost or this thread is interrupted. If the store is unavailable, the lock expires. */
    @Override
    void close();
}
