package dev.inlay.spring.internal.store;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Finds state that an application has stored, and does not see with the app id and the manifests of {@code inlay run}. */
public final class UnusedStateCheck {

    /** Set by {@code inlay run} if the runtime inside is used in place of a sidecar. */
    private static final String VARIABLE = "INLAY_RUN_REPLACES_SIDECAR";

    private UnusedStateCheck() {}

    /** Returns a warning if there is such state; otherwise null. */
    public static @Nullable String warning(InlayProperties properties, Environment environment, AppIdentity app) {
        if (!environment.getProperty(VARIABLE, Boolean.class, false) || properties.isolated()) {
            return null;
        }
        RuntimePropertiesMapper mapper = new RuntimePropertiesMapper(properties, environment);
        String ownId = ownAppId(environment, app.appId());
        Path file = mapper.stateFile(ownId);
        boolean hasFile = Files.exists(file);
        if (!ownId.equals(app.appId())) {
            // Other stores cannot be inspected, and the app id is a part of their keys, too.
            return "inlay run has set the app id '" + app.appId() + "' in place of '" + ownId + "'. Any state, jobs"
                    + " and subscriptions of '" + ownId + "' are kept, but not used"
                    + (hasFile ? ", such as the state in " + file : "") + ". To use them, run with --app-id " + ownId
                    + ". To keep '" + app.appId()
                    + "' without this warning, run with --sidecar=false";
        }
        String store = properties.state().defaultStore();
        return hasFile && hasManifest(mapper.runtimeOptions(app), store)
                ? "The state in " + file
                        + " is kept, but not used, because the manifests of inlay run have a component '"
                        + store + "'. To use it, make this file the connectionString of a state.sqlite of that name."
                        + " To keep the component without this warning, run with --sidecar=false"
                : null;
    }

    /** The app id without the variables of the run. */
    private static String ownAppId(Environment environment, String fallback) {
        Binder files = new Binder(
                StreamSupport.stream(
                                ConfigurationPropertySources.get(environment).spliterator(), false)
                        .filter(source -> !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource))
                        .toList(),
                new PropertySourcesPlaceholdersResolver(environment));
        return files.bind("inlay.app-id", String.class)
                .orElseGet(() -> environment.getProperty("spring.application.name", fallback));
    }

    private static boolean hasManifest(RuntimeOptions options, String component) {
        return Manifests.read(options.app(), options.resourcesPaths(), List.of())
                .resources(ResourceKind.COMPONENT)
                .stream()
                .anyMatch(resource -> resource.name().equals(component));
    }
}
