package dev.inlay;

import dev.inlay.actor.ActorBlock;
import dev.inlay.annotation.InternalApi;
import dev.inlay.binding.BindingBlock;
import dev.inlay.block.BuildingBlock;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceKind;
import dev.inlay.configuration.ConfigurationBlock;
import dev.inlay.conversation.internal.ConversationBlock;
import dev.inlay.crypto.CryptoBlock;
import dev.inlay.job.JobBlock;
import dev.inlay.lock.LockBlock;
import dev.inlay.pubsub.PubsubBlock;
import dev.inlay.secret.SecretBlock;
import dev.inlay.state.StateBlock;
import dev.inlay.workflow.internal.WorkflowBlock;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The building blocks of every runtime. They start to call the application in this order, and stop in reverse order.
 */
@InternalApi
public final class BuildingBlocks {

    private BuildingBlocks() {}

    /** @param defaultStore the component name of the state store that is used by default */
    public static List<BuildingBlock<?>> all(String defaultStore) {
        return List.of(
                new StateBlock(defaultStore), //
                new SecretBlock(),
                new ConfigurationBlock(),
                new LockBlock(),
                new CryptoBlock(),
                new ConversationBlock(),
                Network.find().invocation(),
                new ActorBlock(),
                new WorkflowBlock(),
                new PubsubBlock(),
                new BindingBlock(),
                new JobBlock());
    }

    /** The client types for applications. */
    public static List<Class<?>> applicationClients() {
        return all("").stream()
                .flatMap(block -> block.applicationClients().stream())
                .toList();
    }

    /** The metadata fields that the blocks add to components, by category. */
    static Map<String, List<MetadataField>> componentFields(Collection<BuildingBlock<?>> blocks) {
        Map<String, List<MetadataField>> fields = new HashMap<>();
        blocks.forEach(block -> fields.putAll(block.componentFields()));
        return fields;
    }

    /** The kinds of resources that the blocks read. */
    static Set<ResourceKind> resourceKinds(Collection<BuildingBlock<?>> blocks) {
        Set<ResourceKind> kinds = EnumSet.noneOf(ResourceKind.class);
        blocks.forEach(block -> kinds.addAll(block.resourceKinds()));
        return kinds;
    }
}
