package dev.inlay.internal.blockhound;

import java.util.List;
import reactor.blockhound.BlockHound;
import reactor.blockhound.integration.BlockHoundIntegration;

/** Lets the mocks of Inlay's tests block the event loops that they have to themselves. Only those tests register it. */
public final class MockServers implements BlockHoundIntegration {

    @Override
    public void applyTo(BlockHound.Builder builder) {
        // Fabric8's mock of the API server waits for the sender of a watch that has ended.
        for (String method : List.of("onClosed", "onFailure")) {
            builder.allowBlockingCallsInside("io.fabric8.kubernetes.client.server.mock.WatchEventsListener", method);
        }
    }
}
