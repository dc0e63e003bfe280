package dev.inlay.test;

import dev.inlay.internal.contract.ContractDocuments;
import dev.inlay.internal.contract.ContractEntry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** The contract of an application as YAML, with one line for each field, so that a review shows what has changed. */
final class ContractFile {

    private static final String HEADER = """
            # What this application stores and handles. TestContract.assertCompatible writes this file, and compares the code with it.
            """;

    /** Each level of a shape takes up to three of YAML. */
    private static final int MAX_DEPTH = 100;

    private ContractFile() {}

    static List<ContractEntry> read(Path path) {
        LoaderOptions options = new LoaderOptions();
        options.setNestingDepthLimit(MAX_DEPTH);
        options.setAllowDuplicateKeys(false);
        // As a stream, so that the parser skips a byte order mark.
        try (InputStream file = Files.newInputStream(path)) {
            Object document = new Yaml(new SafeConstructor(options)).load(file);
            if (document != null && !(document instanceof Map)) {
                throw new IllegalArgumentException("it is no map of entries");
            }
            return document instanceof Map<?, ?> entries ? ContractDocuments.read(entries) : List.of();
        } catch (IOException | YAMLException | IllegalArgumentException e) {
            throw new AssertionError(
                    path + " cannot be read (cure: restore the file of the deployed version): " + e.getMessage(), e);
        }
    }

    static void write(Path path, List<ContractEntry> entries) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setDereferenceAliases(true);
        options.setSplitLines(false);
        try {
            Path folder = path.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Files.writeString(path, HEADER + new Yaml(options).dump(ContractDocuments.write(entries)));
        } catch (IOException e) {
            throw new AssertionError(path + " cannot be written: " + e, e);
        }
    }
}
