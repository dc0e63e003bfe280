package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.workflow.InvalidWorkflowException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The workflow classes that this instance runs, by their names, former names and versions. Immutable. */
final class HostedWorkflows {

    static final HostedWorkflows NONE = new HostedWorkflows(List.of());

    /** The highest version first. */
    private final Map<String, List<WorkflowClass>> versions = new HashMap<>();

    private final NameTable<String> currentNames = new NameTable<>(new HashMap<>());

    /** @throws InvalidWorkflowException if a history could mean two of them */
    HostedWorkflows(List<WorkflowClass> all) {
        for (WorkflowClass type : all) {
            WorkflowClass other = find(type.name(), Integer.toString(type.version()));
            String taken = currentNames.add(type.storedName(), type.name());
            if (taken != null) {
                throw new InvalidWorkflowException(
                        type.type(),
                        "its name '" + taken + "' also belongs to the workflow '" + currentNames.get(taken)
                                + "' (expected: a former name that no other workflow has)");
            } else if (other != null) {
                throw new InvalidWorkflowException(
                        type.type(),
                        "it has the name and the version of " + other.type().getName()
                                + " (expected: another name or version)");
            }
            List<WorkflowClass> ofName = versions.computeIfAbsent(type.name(), name -> new ArrayList<>());
            ofName.add(type);
            ofName.sort(Comparator.comparingInt(WorkflowClass::version).reversed());
        }
    }

    /** The highest first; none for an unknown name. */
    List<WorkflowClass> versionsOf(String name) {
        String current = currentNames.get(name);
        return current == null ? List.of() : Objects.requireNonNull(versions.get(current));
    }

    /** @param version as in a history; empty for the highest */
    @Nullable WorkflowClass find(String name, String version) {
        for (WorkflowClass each : versionsOf(name)) {
            if (version.isEmpty() || version.equals(Integer.toString(each.version()))) {
                return each;
            }
        }
        return null;
    }
}
