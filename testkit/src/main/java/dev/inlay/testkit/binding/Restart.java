package dev.inlay.testkit.binding;

/** A restart of the external system of a binding. Both methods block until their step is complete. */
public interface Restart {

    /** Ends the server and its connections. */
    void stop() throws Exception;

    /** Starts it again, at the same address and with the same data. */
    void start() throws Exception;
}
