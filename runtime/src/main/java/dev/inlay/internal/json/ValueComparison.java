package dev.inlay.internal.json;

import dev.inlay.codec.JsonCodec;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares two values by their contents, so that their classes need no {@code equals}. A difference has paths and types, and never data. */
final class ValueComparison {

    private static final int MAX_DEPTH = 200;

    /** Of a set whose order has changed. Searching for all elements would take quadratic time. */
    private static final int MAX_SEARCHED = 50;

    /** Jackson writes the milliseconds of a {@code Timestamp}, whichever settings it has. */
    static final String LOST_NANOS = " arrives without its microseconds";

    private static final String CHANGED = " arrives with another value";

    private final JsonCodec writer;

    private final IdentityHashMap<Object, Object> visited = new IdentityHashMap<>(4);
    private int depth;

    private ValueComparison(JsonCodec writer) {
        this.writer = writer;
    }

    /** What a round trip has lost against the will of the application, as {@code .lines[].price arrives as null}; null if nothing. */
    static @Nullable String loss(@Nullable Object sent, @Nullable Object arrived, JsonCodec writer) {
        return new ValueComparison(writer).compare(sent, arrived);
    }

    static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    @SuppressWarnings("ReferenceEquality") // Cycles are found by identity.
    private @Nullable String compare(@Nullable Object sent, @Nullable Object arrived) {
        if (sent == arrived || isLazy(sent) || (hasStableHash(sent) && Objects.equals(sent, arrived))) {
            return null;
        } else if (arrived == null) {
            return " arrives as null";
        } else if (sent == null) {
            return standsForNull(arrived)
                    ? null
                    : " is null, and arrives as " + arrived.getClass().getSimpleName();
        } else if (depth == MAX_DEPTH) {
            return null;
        } else if (visited.put(sent, arrived) == arrived) {
            return null;
        }
        depth++;
        String difference = contents(sent, arrived);
        depth--;
        if (difference != null) {
            visited.remove(sent);
        }
        return difference;
    }

    /** Reading such a collection or a proxy of Hibernate could load it, and Jackson's module leaves out what is not loaded on purpose. */
    static boolean isLazy(@Nullable Object value) {
        String name = value == null ? "" : value.getClass().getName();
        return name.contains("$HibernateProxy")
                || (value != null && name.startsWith("org.hibernate.collection.") && !isLoaded(value));
    }

    private static boolean isLoaded(Object collection) {
        try {
            return (boolean) collection.getClass().getMethod("wasInitialized").invoke(collection);
        } catch (ReflectiveOperationException noPersistentCollection) {
            return true;
        }
    }

    /** Jackson reads null as an empty optional, or as the node of a tree. */
    private static boolean standsForNull(Object value) {
        String name = value.getClass().getName();
        return name.startsWith("java.util.Optional") || name.endsWith(".NullNode");
    }

    private static boolean hasStableHash(@Nullable Object value) {
        return value instanceof String || value instanceof Number || value instanceof UUID;
    }

    private @Nullable String contents(Object sent, Object arrived) {
        boolean extendsContainer = sent instanceof ArrayList || sent instanceof HashSet || sent instanceof HashMap;
        if (extendsContainer
                && sent.getClass() == arrived.getClass()
                && fields(sent, arrived) instanceof String ofOwnField) {
            return ofOwnField;
        } else if (sent instanceof Map<?, ?> one && arrived instanceof Map<?, ?> other) {
            return elements(one.entrySet(), other.entrySet(), sent instanceof SortedMap);
        } else if (sent instanceof Collection<?> one && arrived instanceof Collection<?> other) {
            return elements(one, other, sent instanceof List || sent instanceof SortedSet);
        } else if (sent instanceof Object[] one && arrived instanceof Object[] other) {
            return elements(Arrays.asList(one), Arrays.asList(other), true);
        } else if (sent instanceof Map.Entry<?, ?> one && arrived instanceof Map.Entry<?, ?> other) {
            String ofKey = compare(one.getKey(), other.getKey());
            return ofKey == null ? compare(one.getValue(), other.getValue()) : ".key" + ofKey;
        } else if (sent instanceof Optional<?> one && arrived instanceof Optional<?> other) {
            return compare(one.orElse(null), other.orElse(null));
        } else if (sent instanceof AtomicReference<?> one && arrived instanceof AtomicReference<?> other) {
            return compare(one.get(), other.get());
        } else if (isEquivalent(sent, arrived)) {
            return null;
        } else if (sent instanceof Timestamp one
                && arrived instanceof Timestamp other
                && one.getTime() == other.getTime()) {
            return LOST_NANOS;
        } else if (sent instanceof Pattern one && arrived instanceof Pattern other) {
            return one.flags() == other.flags() ? null : CHANGED;
        } else if (sent instanceof Calendar && arrived instanceof Calendar) {
            return " arrives in another time zone";
        } else if (isTree(sent) && isTree(arrived)) {
            // Its nodes may have other classes, as for an int in place of a long.
            return sent.equals(arrived) || !JsonNumbers.haveChanged(writer.encode(sent), writer.encode(arrived))
                    ? null
                    : " arrives without some digits of a number";
        }
        Class<?> type = arrived.getClass();
        if (sent.getClass() != type && !(sent.getClass().isAnonymousClass() && type.isInstance(sent))) {
            // An untyped value arrives as a map or a string, whoever has written it.
            return !isOfJdk(type) && isIntended(sent, arrived)
                    ? null
                    : " is sent as " + sent.getClass().getSimpleName() + ", and arrives as " + type.getSimpleName();
        } else if (sent instanceof Enum || sent instanceof URL) {
            // URL.equals would resolve the hosts.
            return sent.toString().equals(arrived.toString()) ? null : CHANGED;
        } else if (isOfJdk(type)) {
            return Objects.deepEquals(sent, arrived) || !(type.isArray() || hasEquals(type)) ? null : CHANGED;
        }
        String difference = fields(sent, arrived);
        return difference == null || isIntended(sent, arrived) ? null : difference;
    }

    private static boolean isTree(Object value) {
        return value.getClass().getName().contains(".jackson.databind.node.");
    }

    /** For the types of the JDK whose implementations stand for each other. */
    @SuppressWarnings("JavaUtilDate") // The application has chosen the type.
    private static boolean isEquivalent(Object sent, Object arrived) {
        if (sent instanceof BigDecimal one && arrived instanceof BigDecimal other) {
            return one.compareTo(other) == 0;
        } else if (sent instanceof Date one && arrived instanceof Date other) {
            return one.getTime() == other.getTime() && nanosInMillisecond(one) == nanosInMillisecond(other);
        } else if (sent instanceof Calendar one && arrived instanceof Calendar other) {
            return one.compareTo(other) == 0 && one.getTimeZone().hasSameRules(other.getTimeZone());
        }
        return sent instanceof CharSequence one && arrived instanceof String other && other.contentEquals(one);
    }

    private static int nanosInMillisecond(Date date) {
        return date instanceof Timestamp exact ? exact.getNanos() % 1_000_000 : 0;
    }

    private boolean isIntended(Object sent, Object arrived) {
        return CodecVariants.customizes(writer, sent.getClass()) || isOtherImplementation(sent, arrived);
    }

    /** The application has told the mapper which class to create for an abstract type. */
    private static boolean isOtherImplementation(Object sent, Object arrived) {
        return !arrived.getClass().isInstance(sent) && sent.equals(arrived);
    }

    private static boolean hasEquals(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .anyMatch(method -> method.getName().equals("equals") && method.getDeclaringClass() != Object.class);
    }

    private @Nullable String elements(Collection<?> sent, Collection<?> arrived, boolean isOrdered) {
        if (sent.size() != arrived.size()) {
            return " arrives with another number of elements";
        }
        Iterator<?> others = arrived.iterator();
        int searched = 0;
        for (Object element : sent) {
            Object counterpart = others.next();
            String difference = compare(element, counterpart);
            if (difference == null) {
                continue;
            } else if (isOrdered || !contains(arrived, element, counterpart)) {
                return "[]" + difference;
            } else if (++searched == MAX_SEARCHED) {
                break;
            }
        }
        return null;
    }

    /** @param differing has been compared. Doing that again on each level would take exponential time */
    @SuppressWarnings("ReferenceEquality")
    private boolean contains(Collection<?> arrived, @Nullable Object element, @Nullable Object differing) {
        return arrived.stream().anyMatch(other -> other != differing && compare(element, other) == null);
    }

    private @Nullable String fields(Object sent, Object arrived) {
        for (ValueField each : ValueField.allOf(arrived.getClass())) {
            String difference = each.isExpected() ? field(each, sent, arrived) : null;
            if (difference != null) {
                return "." + each.field().getName() + difference;
            }
        }
        return null;
    }

    private @Nullable String field(ValueField each, Object sent, Object arrived) {
        Method getter = each.getter();
        try {
            // A getter may replace null, or compute the field on its first call.
            return getter == null
                    ? compare(each.field().get(sent), each.field().get(arrived))
                    : compare(getter.invoke(sent), getter.invoke(arrived));
        } catch (ReflectiveOperationException e) {
            return " has a getter that fails";
        }
    }
}
