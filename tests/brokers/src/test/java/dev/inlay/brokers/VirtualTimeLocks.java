package dev.inlay.brokers;

import java.util.List;
import java.util.concurrent.PriorityBlockingQueue;
import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/** Event loops that set timeouts on a virtual clock at the same time contend for the lock of its queue, which BlockHound would refuse. */
public final class VirtualTimeLocks implements BlockHoundIntegration {

    @Override
    public void applyTo(BlockHound.Builder builder) {
        for (String method : List.of("offer", "peek", "poll", "remove", "size")) {
            builder.allowBlockingCallsInside(PriorityBlockingQueue.class.getName(), method);
        }
    }
}
