package dev.inlay.internal.workflow.typed.declaration;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds code by any of its {@linkplain StoredName stored names}. Thread-safe once it is filled. */
public final class NameTable<T> {

    private final Map<String, T> byName;
    private final Map<StoredName, T> ofKotlin = new LinkedHashMap<>();

    /** @param empty decides which names are equal */
    public NameTable(Map<String, T> empty) {
        this.byName = empty;
    }

    /** Returns a name that other code has already; null if there is none. Then {@link #get} still finds that other code. */
    public @Nullable String add(StoredName name, T code) {
        for (String each : name.all()) {
            T other = byName.putIfAbsent(each, code);
            if (other != null && !other.equals(code)) {
                return each;
            }
        }
        if (name.isKotlin()) {
            ofKotlin.put(name, code);
        }
        return null;
    }

    public @Nullable T get(String stored) {
        T exact = byName.get(stored);
        if (exact != null) {
            return exact;
        }
        for (Map.Entry<StoredName, T> each : ofKotlin.entrySet()) {
            if (each.getKey().matchesMangled(stored)) {
                return each.getValue();
            }
        }
        return null;
    }
}
