package dev.inlay.component;

/**
 * Implemented by exceptions that may be permanent. After a permanent failure the runtime does not retry the
 * initialization within the init timeout.
 */
public interface PermanentFailure {

    /** Whether another attempt would fail, too. */
    boolean isPermanent();
}
