package dev.inlay.job.internal.delivery;

import com.google.protobuf.Any;

/** The connection of an application that receives triggers. */
public interface Outlet {

    /** Whether the connection can send more without buffering it. */
    boolean isReady();

    /** Sends a trigger. Calls do not overlap. */
    void send(Delivery delivery, Any data);

    /** Ends the connection. Is called once, after the last trigger. */
    void close();
}
