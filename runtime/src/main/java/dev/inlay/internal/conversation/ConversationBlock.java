package dev.inlay.internal.conversation;

import dev.inlay.component.MetadataField;
import dev.inlay.conversation.ConversationClient;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.telemetry.ComponentObservation;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The building block for language models. */
public final class ConversationBlock implements BuildingBlock<NoSettings> {

    static final String CACHE_TTL = "responseCacheTTL";

    static final ComponentObservation OBSERVATION = new ComponentObservation(
            "conversation",
            "inlay.conversation",
            new ComponentObservation.Metric("conversation", ""),
            "A request to a language model, including one that the response cache answers.");

    @Override
    public Map<String, List<MetadataField>> componentFields() {
        return Map.of("conversation", List.of(MetadataField.duration(CACHE_TTL).withAliases("cacheTTL")));
    }

    @Override
    public List<ComponentObservation> observations() {
        return List.of(OBSERVATION);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(ConversationClient.class);
    }

    @Override
    public NoSettings read(BlockManifests manifests) {
        return NoSettings.INSTANCE;
    }

    @Override
    public BlockInstance<NoSettings> create(BlockContext context, NoSettings settings) {
        return new Instance(
                new Conversations(context.components(), context.policies(), context.telemetry(), context.time()));
    }

    private record Instance(Conversations conversations) implements BlockInstance<NoSettings> {

        @Override
        public List<Object> clients() {
            return List.of(conversations);
        }

        @Override
        public Mono<Void> reset() {
            return Mono.fromRunnable(conversations::clearCache);
        }
    }
}
