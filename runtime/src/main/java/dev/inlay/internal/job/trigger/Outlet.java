package dev.inlay.internal.job.trigger;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.Trigger;

/** The connection of an application that receives triggers. */
public interface Outlet {

    /** Whether the connection can send more without buffering it. */
    boolean isReady();

    /** Whether it can take this trigger now, if it is ready. Otherwise later triggers pass it. */
    default boolean hasRoomFor(Trigger trigger) {
        return true;
    }

    /** Sends a trigger. Calls do not overlap. */
    void send(TriggerDelivery delivery, Any data);

    /** Ends the connection. Is called once, after the last trigger. */
    void close();
}
