package dev.inlay.component.mdns.internal;

import dev.inlay.peer.NameResolver;
import dev.inlay.testkit.name.NameResolverKit;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.test.scheduler.VirtualTimeScheduler;

class MdnsNameResolverKitTests extends NameResolverKit {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final FakeNetwork network = new FakeNetwork();
    private int resolvers;

    @Override
    protected NameResolver createResolver() {
        return new MdnsNameResolver(network.newHost(), () -> "host", resolvers++, TimeSource.of(clock));
    }

    @Override
    protected void letTimePass(Duration time) {
        clock.advanceTimeBy(time);
    }
}
