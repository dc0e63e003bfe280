package dev.inlay.spring.internal.actuator;

import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.serving.HiddenPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} that hides the management endpoints from other applications. Calls
 * through the runtime do not pass the network rules that protect the web server.
 */
@AutoConfiguration(
        afterName = "org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration",
        before = InlayAutoConfiguration.class)
@ConditionalOnClass({PathMappedEndpoints.class, ManagementPortType.class})
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayManagementAutoConfiguration {

    /**
     * The properties that together make up the base path of a servlet application and of a WebFlux application. Both
     * base paths are hidden, because shared configuration may set the properties of the other type too.
     */
    private static final List<List<String>> BASE_PATH_PROPERTIES = List.of(
            List.of("server.servlet.context-path", "spring.mvc.servlet.path"), List.of("spring.webflux.base-path"));

    /** A nested class, because it uses classes of the actuator, which is optional. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(PathMappedEndpoints.class)
    static class HiddenEndpointsConfiguration {

        @Bean
        HiddenPaths inlayHiddenManagementPaths(PathMappedEndpoints endpoints, Environment environment) {
            boolean hasOwnPort = ManagementPortType.get(environment) != ManagementPortType.SAME;
            return new HiddenPaths(hasOwnPort ? List.of() : paths(endpoints, environment));
        }

        private static List<String> paths(PathMappedEndpoints endpoints, Environment environment) {
            List<String> paths = new ArrayList<>(endpoints.getAllPaths());
            paths.add(endpoints.getBasePath());
            paths.removeIf(path -> path.isEmpty() || path.equals("/"));
            return BASE_PATH_PROPERTIES.stream()
                    .map(properties -> properties.stream()
                            .map(property -> environment.getProperty(property, ""))
                            .collect(Collectors.joining("/")))
                    .flatMap(basePath -> paths.stream().map(path -> basePath + "/" + path))
                    .toList();
        }
    }
}
