package dev.inlay.internal.boot;

import dev.inlay.component.MetadataField;
import dev.inlay.internal.actor.typed.ActorBlock;
import dev.inlay.internal.binding.BindingBlock;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.configuration.ConfigurationBlock;
import dev.inlay.internal.conversation.ConversationBlock;
import dev.inlay.internal.crypto.CryptoBlock;
import dev.inlay.internal.job.client.JobBlock;
import dev.inlay.internal.lock.LockBlock;
import dev.inlay.internal.pubsub.PubsubBlock;
import dev.inlay.internal.secret.SecretBlock;
import dev.inlay.internal.state.StateBlock;
import dev.inlay.internal.workflow.WorkflowBlock;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The building blocks of every runtime. They start to call the application in this order, and stop in reverse order.
 */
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
