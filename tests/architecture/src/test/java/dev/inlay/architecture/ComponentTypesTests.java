package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.ComponentFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The runtime cannot see the modules that an application lacks, so it has a list of their types for its messages. */
class ComponentTypesTests {

    private static final Path LIST = Path.of(
            "..", "..", "runtime", "src", "main", "resources", "dev", "inlay", "internal", "component", "types.txt");

    @Test
    void everyTypeIsListedWithItsModuleAndNoneAsLacking() throws IOException {
        List<String> entries = Files.readAllLines(LIST).stream()
                .filter(line -> line.startsWith("module ") || line.startsWith("lacks "))
                .flatMap(line -> {
                    String[] parts = line.split(": ", 2);
                    return Stream.of(parts[1].split(" ")).map(name -> parts[0].replace("-", "") + "." + name);
                })
                .toList();

        // The stand-ins of the test support are no modules of components.
        Stream<ComponentFactory> factories = ServiceLoader.load(ComponentFactory.class).stream()
                .filter(provider -> provider.type().getName().startsWith("dev.inlay.component."))
                .map(ServiceLoader.Provider::get);

        assertThat(factories).isNotEmpty().allSatisfy(factory -> {
            // The package is dev.inlay.component.MODULE, without hyphens.
            String module = factory.getClass().getPackageName().split("\\.", -1)[3];
            assertThat(entries)
                    .contains("module " + module + "." + factory.type())
                    .doesNotContain("lacks " + factory.type());
        });
    }
}
