package dev.inlay.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.docs.Page.CodeBlock;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.dashboard.DashboardProperties;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/** The runtime and Spring Boot accept the manifests and properties that the pages show. */
@ExtendWith(OutputCaptureExtension.class)
class YamlBlockTests {

    private static final Pattern MANIFEST = Pattern.compile("(?m)^apiVersion: dapr\\.io/");
    private static final Pattern PROPERTIES = Pattern.compile("^(inlay|spring|server|management)[.:]");

    /** The type of the component that the page about pluggable components describes. */
    private static final class PluggableStoreFactory implements ComponentFactory {

        @Override
        public String type() {
            return "state.acme";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of(MetadataField.string("region"));
        }

        @Override
        public Component create(ComponentContext context) {
            return new Component() {};
        }
    }

    static List<CodeBlock> manifests() {
        return blocks(MANIFEST);
    }

    static List<CodeBlock> properties() {
        return blocks(PROPERTIES);
    }

    private static List<CodeBlock> blocks(Pattern pattern) {
        return Page.blocks("yaml").stream()
                .filter(block -> pattern.matcher(block.code()).find())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("manifests")
    void theRuntimeReadsManifestsWithoutWarning(CodeBlock block, @TempDir Path folder, CapturedOutput log)
            throws IOException {
        Files.writeString(folder.resolve("manifest.yaml"), block.code());
        RuntimeOptions options = RuntimeOptions.of("order-service").withResourcesPaths(List.of(folder));
        InlayRuntimes.Builder runtime = InlayRuntimes.builder(options).factories(List.of(new PluggableStoreFactory()));
        for (String store : List.of("vault", "secretstore")) {
            runtime.defaultComponent(ComponentManifest.of(
                    store, "secretstores.local.env", "v1", Map.of(), ResourceSource.of("this test")));
        }

        runtime.build().stop().block();

        assertThat(log.getAll()).doesNotContain("WARN", "ERROR");
    }

    @ParameterizedTest
    @MethodSource("properties")
    void springBootKnowsTheProperties(CodeBlock block, CapturedOutput log) throws IOException {
        List<PropertySource<?>> sources = new YamlPropertySourceLoader()
                .load("page", new ByteArrayResource(block.code().getBytes(StandardCharsets.UTF_8)));
        Set<String> known = knownProperties();

        assertThat(sources.stream()
                        .flatMap(source -> Stream.of(((EnumerablePropertySource<?>) source).getPropertyNames())))
                .isNotEmpty()
                .allMatch(name -> known.stream().anyMatch(name::startsWith), "is known");
        // Metadata does not describe what is in a map, such as a component.
        Binder binder = new Binder(ConfigurationPropertySources.from(sources));
        // The handler remembers what it has bound, so the dashboard's properties come first.
        BindHandler strict = new NoUnboundElementsBindHandler(BindHandler.DEFAULT, source -> true);
        binder.bindOrCreate("inlay.dashboard", Bindable.of(DashboardProperties.class), strict);
        InlayProperties properties = binder.bindOrCreate("inlay", Bindable.of(InlayProperties.class), strict);
        if (!properties.components().isEmpty()) {
            InlayRuntimes.Builder runtime = InlayRuntimes.builder(RuntimeOptions.of("order-service"));
            properties
                    .components()
                    .forEach((name, component) -> runtime.component(ComponentManifest.of(
                            name,
                            component.type(),
                            component.version(),
                            metadata(component),
                            ResourceSource.of(name))));
            runtime.build().stop().block();
            assertThat(log.getAll()).doesNotContain("WARN", "ERROR");
        }
    }

    /** The starter gives a store in PostgreSQL the connection of the application. */
    private static Map<String, String> metadata(InlayProperties.Component component) {
        Map<String, String> metadata = new HashMap<>(component.metadata());
        if (component.type().equals("state.postgresql")) {
            metadata.putIfAbsent("connectionString", "postgres://shop@localhost/shop");
        }
        return metadata;
    }

    /** The names that libraries describe for development environments. */
    private static Set<String> knownProperties() throws IOException {
        List<URL> files = new ArrayList<>();
        for (String file :
                List.of("spring-configuration-metadata.json", "additional-spring-configuration-metadata.json")) {
            files.addAll(Collections.list(YamlBlockTests.class.getClassLoader().getResources("META-INF/" + file)));
        }
        Set<String> names = new TreeSet<>();
        for (URL file : files) {
            try (InputStream json = file.openStream()) {
                for (JsonNode property : new ObjectMapper().readTree(json).path("properties")) {
                    names.add(property.path("name").asText());
                }
            }
        }
        return names;
    }
}
