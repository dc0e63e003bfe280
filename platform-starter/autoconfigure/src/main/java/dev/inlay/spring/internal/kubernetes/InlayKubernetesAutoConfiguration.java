package dev.inlay.spring.internal.kubernetes;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.reload.HotReload;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.network.operator.ControlPlaneClient;
import dev.inlay.internal.network.operator.ControlPlaneOptions;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.spring.internal.modules.ModuleCheck;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * {@link AutoConfiguration Auto-configuration} for applications in a Kubernetes cluster with Dapr's control plane. The
 * runtime gets its identity from sentry and its manifests from the operator, and uses the secrets and name resolution
 * of Kubernetes, as a sidecar does. The injector sets the required properties in the environment of the pod.
 */
@AutoConfiguration(after = InlayAutoConfiguration.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
@ConditionalOnProperty(name = "inlay.kubernetes.enabled")
@ConditionalOnClass(name = ModuleCheck.NETWORK)
public class InlayKubernetesAutoConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(InlayKubernetesAutoConfiguration.class);

    private static final String TRUST_ANCHORS = "DAPR_TRUST_ANCHORS";

    /** Logs changes that require a restart. Failed components are reported by the health endpoint. */
    private enum LoggingReloadListener implements ReloadListener {
        INSTANCE;

        @Override
        public void restartNeeded(List<ResourceChange> changes) {
            changes.forEach(change -> LOG.warn(
                    "{} '{}' of the cluster was {}; restart the application to apply the change",
                    change.kind(),
                    change.name(),
                    change.type().name().toLowerCase(Locale.ROOT)));
        }

        @Override
        public void componentFailed(Throwable failure) {
            LOG.debug("Reloading a component failed", failure);
        }
    }

    @Bean
    @ConditionalOnMissingBean
    public ControlPlaneClient inlayControlPlane(InlayProperties properties, AppIdentity app, Environment environment) {
        InlayProperties.Kubernetes settings = properties.kubernetes();
        String anchors = environment.getProperty(TRUST_ANCHORS);
        if (!StringUtils.hasText(anchors)) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.kubernetes.enabled",
                    true,
                    "Trust anchors are required: set the environment variable " + TRUST_ANCHORS
                            + " to the root certificates of the control plane (PEM). The injector sets it in pods with"
                            + " the annotations dapr.io/enabled: \"true\" and inlay.dev/runtime: embedded.");
        }
        ControlPlaneOptions options = new ControlPlaneOptions(
                true,
                settings.mtlsEnabled(),
                required("control-plane-address", settings.controlPlaneAddress(), "the operator"),
                required("sentry-address", settings.sentryAddress(), "sentry"),
                environment.getProperty("DAPR_CONTROLPLANE_NAMESPACE", settings.controlPlaneNamespace()),
                environment.getProperty("DAPR_CONTROLPLANE_TRUST_DOMAIN", settings.controlPlaneTrustDomain()),
                anchors,
                StringUtils.hasText(settings.configuration()) ? settings.configuration() : null,
                settings.secretStore(),
                List.of());
        try {
            return new ControlPlaneClient(options, app, environment::getProperty, TimeSource.system());
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationPropertyValueException(TRUST_ANCHORS, "…", e.getMessage());
        }
    }

    private static String required(String property, @Nullable String value, String service) {
        if (!StringUtils.hasText(value)) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.kubernetes." + property, value, "The host and port of " + service + " are required.");
        }
        return value;
    }

    @Bean
    @ConditionalOnMissingBean
    ControlPlaneConnection inlayControlPlaneConnection(ControlPlaneClient controlPlane) {
        return new ControlPlaneConnection(controlPlane);
    }

    @Bean
    @ConditionalOnMissingBean(name = "inlayKubernetesCustomizer")
    @Order(Ordered.HIGHEST_PRECEDENCE)
    InlayRuntimeCustomizer inlayKubernetesCustomizer(
            ControlPlaneConnection connection, InlayProperties properties, Environment environment) {
        RuntimePropertiesMapper mapper = new RuntimePropertiesMapper(properties, environment);
        return settings -> {
            RuntimeBuilder builder = RuntimeBuilder.of(settings);
            connection.membership().applyTo(builder);
            builder.readiness(connection.readiness())
                    .hotReload(LoggingReloadListener.INSTANCE, HotReload.DEFAULT_PERIOD);
            if (mapper.hasNameResolver()) {
                builder.defaultNameResolver(mapper.nameResolver());
            }
        };
    }
}
