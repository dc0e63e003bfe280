package dev.inlay.workflow.internal.typed;

import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name of a workflow, an activity, a signal or an update, with the other names under which histories may have it.
 *
 * @param written what new events get. It differs from the declared name only by Kotlin's mangling, which earlier releases expect
 * @param isKotlin whether a history may have any of the names with the mangling of another build
 */
record StoredName(String written, String declared, List<String> former, boolean isKotlin) {

    /** The hash of value classes, the name of a module, or both. */
    private static final Pattern MANGLING = Pattern.compile("(-[\\w-]{7})?(\\$.+)?");

    static StoredName of(String name, List<String> former) {
        return new StoredName(name, name, former, false);
    }

    /** The name of a method in its source, unless only the mangling tells it from one of the others. */
    static String inSource(Method method, Collection<Method> others) {
        String name = KotlinMethods.name(method);
        boolean isAmbiguous = !name.equals(method.getName())
                && others.stream()
                        .anyMatch(other -> !other.getName().equals(method.getName())
                                && KotlinMethods.name(other).equalsIgnoreCase(name));
        return isAmbiguous ? method.getName() : name;
    }

    /** Without repetitions. */
    List<String> all() {
        return Stream.concat(Stream.of(written, declared), former.stream())
                .distinct()
                .toList();
    }

    boolean matches(String stored) {
        return stored.equals(written) || stored.equals(declared) || former.contains(stored) || matchesMangled(stored);
    }

    boolean matchesMangled(String stored) {
        return isKotlin
                && all().stream()
                        .anyMatch(name -> stored.startsWith(name)
                                && MANGLING.matcher(stored.substring(name.length()))
                                        .matches());
    }

    /** The name that a step must have: that in the history if it means the same. */
    String replaying(String recorded) {
        return matches(recorded) ? recorded : written;
    }
}
