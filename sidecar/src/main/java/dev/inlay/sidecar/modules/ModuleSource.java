package dev.inlay.sidecar.modules;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentFactorySource;
import dev.inlay.component.pluggable.internal.PluggableComponentSource;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the components of {@link ModuleFolder}, and opens it only for a type that is known to be there. */
public final class ModuleSource implements ComponentFactorySource {

    private static final Set<String> TYPES = Set.of(
            "bindings.aws.s3",
            "bindings.azure.blobstorage",
            "bindings.azure.storagequeues",
            "bindings.mqtt",
            "bindings.mqtt3",
            "bindings.smtp",
            "conversation.anthropic",
            "conversation.deepseek",
            "conversation.huggingface",
            "conversation.mistral",
            "conversation.ollama",
            "conversation.openai",
            "crypto.dapr.jwks",
            "crypto.dapr.localstorage",
            "crypto.jwks",
            "crypto.localstorage",
            "lock.mysql",
            "pubsub.aws.snssqs",
            "pubsub.mqtt",
            "pubsub.mqtt3",
            "pubsub.mysql",
            "pubsub.snssqs",
            "secretstores.aws.secretmanager",
            "secretstores.hashicorp.vault",
            "state.aws.dynamodb",
            "state.azure.blobstorage",
            "state.azure.tablestorage",
            "state.mongodb",
            "state.mysql");

    @Override
    public @Nullable ComponentFactory find(String type) {
        // Who has written a pluggable component of such a type keeps it.
        if (!has(type) || new PluggableComponentSource().hasSocket(type)) {
            return null;
        }
        if (type.strip().toLowerCase(Locale.ROOT).startsWith("crypto.")) {
            NativeAes.install();
        }
        return ModuleFolder.find(type.strip());
    }

    @Override
    public @Nullable String requirement(String type) {
        return has(type)
                ? "the folder " + ModuleFolder.PATH + ", which the build makes beside the sidecar's jar"
                : null;
    }

    @Override
    public Set<String> types() {
        return TYPES;
    }

    private static boolean has(String type) {
        return TYPES.contains(type.strip().toLowerCase(Locale.ROOT));
    }
}
