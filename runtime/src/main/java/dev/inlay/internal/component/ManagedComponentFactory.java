package dev.inlay.internal.component;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

/**
 * Validates the component manifests of one application and creates its components.
 *
 * @param catalog the component factories
 * @param environment reads environment variables
 * @param denied types that must not be loaded
 * @param listener is notified of the results of initializations
 * @param categoryFields the metadata fields that building blocks read
 * @param applicationKeys see {@link ComponentMetadata#applicationKeys}
 */
record ManagedComponentFactory(
        AppIdentity app,
        TimeSource time,
        JsonCodec json,
        FactoryCatalog catalog,
        Function<String, @Nullable String> environment,
        List<String> denied,
        InitListener listener,
        CategoryFields categoryFields,
        ContextView initContext,
        Keyring applicationKeys) {

    /**
     * Validates manifests without connecting to anything.
     *
     * @return the components for this application, in the order of their manifests
     * @throws InvalidManifestException with the faults of all components
     */
    List<ComponentDefinition> define(List<ComponentManifest> manifests) {
        ComponentValidator validator = new ComponentValidator(
                app,
                catalog,
                categoryFields,
                applicationKeys,
                new MetadataResolver(app, new AllowedEnvironment(environment)),
                definition -> context(definition, definition.provisionalMetadata()));
        return validator.define(manifests, denied);
    }

    /** Creates a component without starting it. */
    ManagedComponent create(ComponentDefinition definition, Function<String, ManagedComponent> byName) {
        Supplier<ManagedComponent> store =
                definition.secretStore().isEmpty() ? null : () -> byName.apply(definition.secretStore());
        return new ManagedComponent(definition, store, this::context, listener, initContext, time.uncontrolled());
    }

    private ComponentContext context(ComponentDefinition definition, ComponentMetadata metadata) {
        ComponentManifest manifest = definition.manifest();
        return new ComponentContext(
                manifest.name(),
                manifest.type(),
                manifest.version(),
                metadata.withSecretNames(EncryptionKeys.secretNames(manifest))
                        .withNamespaced(MetadataResolver.isNamespaced(manifest))
                        .withAttachment(applicationKeys),
                app,
                time,
                json);
    }
}
