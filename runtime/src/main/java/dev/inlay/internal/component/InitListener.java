package dev.inlay.internal.component;

/** Is notified of the results of component initializations. Called on any thread, so it must not block. Thread-safe. */
public interface InitListener {

    /** Does nothing. */
    InitListener NONE = new InitListener() {
        @Override
        public void ready(String type) {}

        @Override
        public void failed(String type) {}
    };

    /** A component is ready, possibly after earlier failures. */
    void ready(String type);

    /** A component was not ready within its init timeout. */
    void failed(String type);
}
