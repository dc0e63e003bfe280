package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.internal.kotlin.KotlinMethods;
import java.util.List;
import java.util.stream.Stream;

/**
 * The name of a workflow, an activity, a signal or an update, with the other names under which histories may have it.
 *
 * @param isKotlin whether a history may have any of the names with the mangling of another build
 */
public record StoredName(String declared, List<String> former, boolean isKotlin) {

    static StoredName of(String name, List<String> former) {
        return new StoredName(name, former, false);
    }

    /** Without repetitions. */
    List<String> all() {
        return Stream.concat(Stream.of(declared), former.stream()).distinct().toList();
    }

    public boolean matches(String stored) {
        return stored.equals(declared) || former.contains(stored) || matchesMangled(stored);
    }

    boolean matchesMangled(String stored) {
        if (!isKotlin) {
            return false;
        }
        String name = KotlinMethods.withoutModule(stored);
        List<String> all = all();
        return all.contains(name) || all.contains(KotlinMethods.withoutHash(name));
    }

    /** The name that a step must have: that in the history if it means the same. */
    public String replaying(String recorded) {
        return matches(recorded) ? recorded : declared;
    }
}
