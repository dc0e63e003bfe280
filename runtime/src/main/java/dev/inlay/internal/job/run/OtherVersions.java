package dev.inlay.internal.job.run;

import dev.inlay.internal.contract.ContractEntry;
import dev.inlay.internal.contract.WorkKind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the names that other versions of the application have given to the methods of this one. This code cannot list them itself: they are
 * those of a later version after a rollback, those from before a second bean, or those of another build by Kotlin's compiler. Pure.
 */
final class OtherVersions {

    private static final Set<WorkKind> KINDS = Set.of(WorkKind.TASK, WorkKind.JOB, WorkKind.SCHEDULE);

    private OtherVersions() {}

    /**
     * The names of this version's methods, by their other names. A name that fits several methods is left out.
     *
     * @param history the oldest first
     */
    static Map<String, String> names(Collection<JobDefinition> methods, List<ContractEntry> history) {
        Map<String, ContractEntry> latest = new LinkedHashMap<>();
        history.stream()
                .filter(entry -> KINDS.contains(entry.kind()))
                .forEach(entry -> latest.put(entry.name(), entry));
        Map<String, String> found = new LinkedHashMap<>();
        latest.values().stream().filter(entry -> !entry.formerNames().isEmpty()).forEach(entry -> {
            List<JobDefinition> same =
                    methods.stream().filter(method -> isSame(entry, method)).toList();
            if (same.size() == 1) {
                found.put(entry.name(), same.get(0).name());
            }
        });
        return found;
    }

    private static boolean isSame(ContractEntry other, JobDefinition method) {
        return (other.kind() == WorkKind.TASK) == method.jobs().isEmpty()
                && other.formerNames().stream()
                        .anyMatch(name -> name.equals(method.name())
                                || (method.formerNames().contains(name) && isMangled(other.name(), name)));
    }

    private static boolean isMangled(String name, String plain) {
        return name.startsWith(plain + "$") || name.startsWith(plain + "-");
    }
}
