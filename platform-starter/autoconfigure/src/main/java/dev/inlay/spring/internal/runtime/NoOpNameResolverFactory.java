package dev.inlay.spring.internal.runtime;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * Creates the name resolver of an isolated application ({@code inlay.isolated}). The resolver registers nothing and
 * finds no other application.
 */
final class NoOpNameResolverFactory implements ComponentFactory {

    static final String TYPE = "nameresolution.none";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return NoOpNameResolver.INSTANCE;
    }

    private enum NoOpNameResolver implements NameResolver {
        INSTANCE;

        @Override
        public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
            return Mono.just(List.of());
        }

        @Override
        public boolean isAwaitingResponses() {
            return true;
        }

        @Override
        public String describe() {
            return "this application, which is isolated, as applications are in tests (set inlay.isolated to false to"
                    + " enable calls to other applications)";
        }
    }
}
