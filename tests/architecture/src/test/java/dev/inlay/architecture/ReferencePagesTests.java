package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.architecture.SettingsTables.Row;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Pages in docs/reference that are made from code of several modules. */
class ReferencePagesTests {

    private static final Path FOLDER = Path.of("..", "..", "docs", "reference");
    private static final String COMMAND = "./mvnw -pl tests/architecture -am test -Dtest=ReferencePagesTests "
            + "-Dsurefire.failIfNoSpecifiedTests=false -Dinlay.rewrite=true";

    @Test
    void thePageOfComponentsListsTheTypesAndSettingsThatFactoriesKnow() throws IOException {
        List<ComponentFactory> factories = ServiceLoader.load(ComponentFactory.class).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparing(ComponentFactory::type))
                .toList();
        assertThat(factories).extracting(ComponentFactory::type).contains("state.redis", "secretstores.local.file");
        Map<String, String> settings = SettingsTables.of(rows(factories));

        check(
                "components.md",
                """
                        # Component types

                        A component is described by [a manifest](../manifests.md). These are the types that exist, and the names in
                        `spec.metadata` that each knows. They are those of
                        [Dapr](https://docs.dapr.io/reference/components-reference/).

                        All state stores also know `keyPrefix`, `actorStateStore` and the keys for [encryption](encryption.md#the-key-of-a-store), and
                        all message brokers [`encryptEvents`](encryption.md#events) and the fields that [limit topics](../publish-subscribe.md#limit-topics). All lock stores know [`keyPrefix`](../locks.md#stores).
                        All bindings know [`direction`, `route` and `deadLetterBinding`](../bindings.md#types).
                        """
                        + factories.stream()
                                .map(factory -> section(factory, factories, settings))
                                .collect(Collectors.joining()));
    }

    private static Properties meanings() throws IOException {
        Properties meanings = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of("src/test/resources/component-fields.properties"))) {
            meanings.load(file);
        }
        return meanings;
    }

    private static NavigableMap<String, List<Row>> rows(List<ComponentFactory> factories) throws IOException {
        Properties meanings = meanings();
        NavigableMap<String, List<Row>> rows = new TreeMap<>();
        for (ComponentFactory factory : factories) {
            if (originalOf(factory, factories).isEmpty()) {
                rows.put(
                        factory.type(),
                        factory.fields().stream()
                                .map(field -> row(field, meaning(factory.type(), field.name(), meanings)))
                                .toList());
            }
        }
        return rows;
    }

    /** The type of which this type is only another name. */
    private static Optional<String> originalOf(ComponentFactory factory, List<ComponentFactory> all) {
        return all.stream()
                .filter(original -> original.getClass() == factory.getClass().getSuperclass()
                        && original.fields().equals(factory.fields()))
                .map(ComponentFactory::type)
                .findFirst();
    }

    private static String section(ComponentFactory factory, List<ComponentFactory> all, Map<String, String> settings) {
        return "\n## " + factory.type() + "\n"
                + originalOf(factory, all)
                        .map(original -> "\nAnother name of " + SettingsTables.link(original) + ".\n")
                        .orElseGet(() -> settings.get(factory.type()));
    }

    private static String meaning(String type, String field, Properties meanings) {
        String common = meanings.getProperty(field);
        String meaning = meanings.getProperty(type + "." + field, common);
        assertThat(meaning)
                .as("%s.%s or %s in component-fields.properties", type, field, field)
                .isNotNull();
        return meaning;
    }

    private static Row row(MetadataField field, String meaning) {
        String value = field.allowed().isEmpty()
                ? field.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                : field.allowed().stream()
                        .sorted()
                        .map(ReferencePagesTests::code)
                        .collect(Collectors.joining(", "));
        String standard = field.defaultValue();
        String text = String.format(
                "| `%s` | %s | %s | %s |\n",
                field.name(), value, field.required() ? "required" : standard == null ? "" : code(standard), meaning);
        return new Row(field.name(), text);
    }

    @Test
    void thePageOfPropertiesSaysWhatTheirJavadocSays() throws IOException {
        StringBuilder page = new StringBuilder("""
            # Properties of the starter

            | property | default | meaning |
            |---|---|---|
            """);
        for (JsonNode property : propertyMetadata().get("properties")) {
            JsonNode value = property.path("defaultValue");
            String standard = value.isArray() ? value.path(0).asText() : value.asText();
            page.append(String.format(
                    "| `%s` | %s | %s |\n",
                    property.get("name").asText(),
                    code(standard),
                    property.path("description").asText().replace("*", "\\*")));
        }

        check("properties.md", page.toString());
    }

    /** What the build has extracted from the starter's source. Other libraries have files of the same name. */
    private static JsonNode propertyMetadata() throws IOException {
        for (URL file : Collections.list(ReferencePagesTests.class
                .getClassLoader()
                .getResources("META-INF/spring-configuration-metadata.json"))) {
            try (InputStream json = file.openStream()) {
                JsonNode metadata = new ObjectMapper().readTree(json);
                if (metadata.toString().contains("\"inlay.app-id\"")) {
                    return metadata;
                }
            }
        }
        throw new AssertionError("the build has not extracted the properties of the starter");
    }

    private static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    private static void check(String page, String text) throws IOException {
        String content = "<!-- Made from code. To write this page:\n     " + COMMAND + " -->\n" + text;
        if (Boolean.getBoolean("inlay.rewrite")) {
            Files.writeString(FOLDER.resolve(page), content);
        }
        assertThat(FOLDER.resolve(page))
                .as("is made from code; to write it: %s", COMMAND)
                .content()
                .isEqualTo(content);
    }
}
