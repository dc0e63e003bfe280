package dev.inlay.component.pluggable.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.protocol.components.v1.MetadataRequest;
import dev.inlay.protocol.components.v1.PingRequest;
import dev.inlay.protocol.components.v1.PingResponse;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import reactor.core.publisher.Mono;

/** A component in a process of its own. Each category adds its calls. */
abstract class PluggableComponent implements Component {

    final ComponentContext context;
    final ProcessConnection process;
    private final ComponentSocket socket;
    private final MethodDescriptor<PingRequest, PingResponse> ping;

    /** @param ping the method of this name of the category's service */
    PluggableComponent(
            ComponentContext context, ComponentSocket socket, MethodDescriptor<PingRequest, PingResponse> ping) {
        this.context = context;
        this.socket = socket;
        this.ping = ping;
        this.process = new ProcessConnection(socket, context.name(), this::pingMethod, this::initialise);
    }

    /** That of a service which the process has. */
    MethodDescriptor<PingRequest, PingResponse> pingMethod() {
        return ping;
    }

    /** Initialises the component in its process, after each start of the process. */
    abstract Mono<Void> initialise(Channel channel);

    /** The metadata of the manifest, for the initialisation. */
    final MetadataRequest metadata() {
        return MetadataRequest.newBuilder()
                .putAllProperties(context.metadata().asMap())
                .build();
    }

    @Override
    public final Mono<Void> init() {
        return process.open();
    }

    @Override
    public final Mono<Void> ping() {
        return process.ping();
    }

    @Override
    public final String address() {
        return socket.toString();
    }

    @Override
    public final Mono<Void> close() {
        return Mono.fromRunnable(process::close);
    }
}
