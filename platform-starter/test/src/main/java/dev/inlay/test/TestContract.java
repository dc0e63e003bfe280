package dev.inlay.test;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.contract.ContractChange;
import dev.inlay.internal.contract.ContractComparison;
import dev.inlay.internal.contract.ContractEntry;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.WorkKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;

/**
 * Checks before a deployment that changed code still understands the work which is stored: state, tasks, jobs, events, actors and workflows. It
 * works in any test that starts the whole application, with {@link InlayTest @InlayTest} or {@code @SpringBootTest}.
 */
public final class TestContract {

    private TestContract() {}

    /**
     * Asserts that the application can take over the stored work of the version that a file describes. Commit that file.
     *
     * <p>The check creates the file, and rewrites it after a harmless change, such as a new method or field. If the environment variable
     * {@code CI} is set, it fails instead, because the file in the repository is out of date. A new type of state or a
     * new entity does not fail it.
     *
     * @param context the context of the application
     * @param file the path of a YAML file, such as {@code inlay-contract.yaml}. A relative path begins in the working directory of the
     *     test, which is the folder of its module
     * @throws AssertionError if a change harms stored work. The message has each such change, its harm and its cure
     */
    public static void assertCompatible(ApplicationContext context, String file) {
        Path path = Path.of(file);
        List<ContractEntry> current =
                context.getBean(InlayRuntime.class).client(Contracts.class).entriesWith(StateTypes.of(context));
        boolean exists = Files.exists(path);
        List<ContractEntry> before = exists ? ContractFile.read(path) : List.of();
        boolean isBuildServer = isBuildServer(context);
        List<ContractChange> changes =
                ContractComparison.compare(before, isBuildServer ? withoutNewState(current, before) : current);
        if (changes.stream().anyMatch(change -> !change.harms().isEmpty())) {
            throw new AssertionError("the code has changed in a way that harms stored work:\n\n" + harms(changes)
                    + "\nTo accept a change, as when no such work is stored, delete its entry from " + path
                    + " and run the test again.");
        }
        if (exists && changes.isEmpty()) {
            return;
        }
        if (isBuildServer) {
            throw new AssertionError(path + (exists ? " is out of date" : " does not exist")
                    + " (cure: run this test without the environment variable CI, and commit the file)\n"
                    + harmless(changes));
        }
        ContractFile.write(path, current);
        LoggerFactory.getLogger(TestContract.class).info("Wrote {}; commit it.\n{}", path, harmless(changes));
    }

    /** A read of state checks its value by itself, so a type that the file lacks is no reason to fail a build. */
    private static List<ContractEntry> withoutNewState(List<ContractEntry> current, List<ContractEntry> before) {
        return current.stream()
                .filter(entry -> (entry.kind() != WorkKind.STATE && entry.kind() != WorkKind.ENTITY)
                        || before.stream()
                                .anyMatch(known -> known.kind() == entry.kind()
                                        && known.name().equals(entry.name())))
                .toList();
    }

    private static boolean isBuildServer(ApplicationContext context) {
        String value = context.getEnvironment().getProperty("CI", "");
        return !value.isEmpty() && !value.equalsIgnoreCase("false");
    }

    private static String harms(List<ContractChange> changes) {
        StringBuilder text = new StringBuilder();
        for (ContractChange change : changes) {
            for (ContractChange.Harm harm : change.harms()) {
                text.append("%s\n  change: %s\n  harm:   %s\n  cure:   %s\n"
                        .formatted(change.entry(), harm.change(), harm.effect(), harm.cure()));
            }
        }
        return text.toString();
    }

    private static String harmless(List<ContractChange> changes) {
        return changes.stream()
                .map(change -> change.entry() + ": " + String.join("; ", change.harmless())
                        + (change.oldCodeWaits() ? "; after a rollback, new work may wait for this version" : ""))
                .collect(Collectors.joining("\n"));
    }
}
