package dev.inlay.internal.actor.typed;

import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The names of the methods, the reminders or the timers of an actor class, with the other names under which they can be stored or
 * called: their former names, and those that Kotlin's compiler makes of them. Not changed after the class has been read.
 */
final class ActorMethodNames {

    /** By any of the names. */
    private final Map<String, String> current = new HashMap<>();

    /** By the current name, which is the first. */
    private final Map<String, List<String>> all = new HashMap<>();

    private final Set<String> ofKotlin = new HashSet<>();
    private final Set<String> hashed = new HashSet<>();

    /**
     * Adds a name that may be taken from a method.
     *
     * @param namesake null if the name is that of an annotation
     * @return one of the names that another method has already; null if there is none
     */
    @Nullable String add(String name, @Nullable Method namesake, List<String> formerNames) {
        List<String> names = new ArrayList<>(List.of(name));
        names.addAll(formerNames);
        if (namesake != null && KotlinMethods.isKotlin(namesake)) {
            names.add(namesake.getName());
            ofKotlin.add(name);
            if (namesake.getName().startsWith(name + "-")) {
                hashed.add(name);
            }
        }
        List<String> distinct = names.stream().distinct().toList();
        all.put(name, distinct);
        for (String each : distinct) {
            if (current.putIfAbsent(each, name) != null) {
                return each;
            }
        }
        return null;
    }

    /** The current name for any name; null if no method has it. */
    @Nullable String resolve(String name) {
        String known = current.get(name);
        return known != null || ofKotlin.isEmpty() ? known : ofOtherBuild(name);
    }

    /** Another build can have had another name for its module, or other value classes. */
    private @Nullable String ofOtherBuild(String mangled) {
        String name = KotlinMethods.withoutModule(mangled);
        if (ofKotlin.contains(name)) {
            return name;
        }
        String plain = KotlinMethods.withoutHash(name);
        return hashed.contains(plain) ? plain : null;
    }

    /** The names that are known to mean the same as this one, beginning with the current name; none if no method has it. */
    List<String> all(String name) {
        String known = resolve(name);
        return known == null ? List.of() : all.getOrDefault(known, List.of());
    }
}
