package dev.inlay.spring.internal.data;

import java.util.HexFormat;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.data.keyvalue.annotation.KeySpace;
import org.springframework.data.keyvalue.core.mapping.KeyValuePersistentEntity;
import org.springframework.data.keyvalue.core.mapping.context.KeyValueMappingContext;
import org.springframework.data.mapping.PersistentEntity;
import org.springframework.data.mapping.PersistentProperty;
import org.springframework.data.mapping.PersistentPropertyAccessor;
import org.springframework.util.ClassUtils;

/** The keys, ids and versions of one class of entities. The methods that set a property return a copy if it is immutable. */
final class EntityType<T> {

    private static final Set<Class<?>> ID_TYPES = Set.of(String.class, UUID.class, Long.class, Integer.class);
    private static final Set<Class<?>> VERSION_TYPES = Set.of(String.class, Long.class, Integer.class);

    /** Two bars separate the parts of a key in the store, and PostgreSQL cannot store NUL. */
    private static final Pattern RESERVED = Pattern.compile("[%|\\x00]");

    private static final Pattern ESCAPED = Pattern.compile("%(25|7C|00)");

    private final Class<T> type;
    private final KeyValueMappingContext<?, ?> mapping;
    private final String keyPrefix;
    private final PersistentProperty<?> id;
    private final @Nullable PersistentProperty<?> version;

    EntityType(Class<T> type, KeyValueMappingContext<?, ?> mapping) {
        KeyValuePersistentEntity<?, ?> entity = mapping.getRequiredPersistentEntity(type);
        PersistentProperty<?> idProperty = entity.getIdProperty();
        if (idProperty == null
                || !(ID_TYPES.contains(boxed(idProperty))
                        || idProperty.getType().isEnum())) {
            throw invalid(
                    type,
                    "has no usable id (expected: a String, UUID, long, int or enum with"
                            + " @org.springframework.data.annotation.Id)");
        }
        PersistentProperty<?> versionProperty = entity.getVersionProperty();
        if (versionProperty != null && !VERSION_TYPES.contains(boxed(versionProperty))) {
            throw invalid(
                    type,
                    "has a @Version of type " + versionProperty.getType().getName()
                            + " (expected: String, long or int)");
        }
        if (!AnnotatedElementUtils.hasAnnotation(type, KeySpace.class)) {
            throw invalid(
                    type,
                    "has no key space, so its entities would be lost when the class is renamed or moved (cure: annotate it with @KeySpace; if entities are stored, with @KeySpace(\""
                            + entity.getKeySpace() + "\"))");
        }
        String keySpace = String.valueOf(entity.getKeySpace());
        if (keySpace.contains(":") || keySpace.contains("|")) {
            throw invalid(type, "has the key space '" + keySpace + "' (expected: a name without ':' and '|')");
        }
        this.type = type;
        this.mapping = mapping;
        this.keyPrefix = keySpace + ":";
        this.id = idProperty;
        this.version = versionProperty;
    }

    private static Class<?> boxed(PersistentProperty<?> property) {
        return ClassUtils.resolvePrimitiveIfNecessary(property.getType());
    }

    private static InvalidDataAccessApiUsageException invalid(Class<?> type, String problem) {
        return new InvalidDataAccessApiUsageException(type.getName() + " " + problem);
    }

    Class<T> javaType() {
        return type;
    }

    String keyPrefix() {
        return keyPrefix;
    }

    String key(@Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException("the id of a " + type.getName() + " is null");
        }
        String text = value instanceof Enum<?> constant ? constant.name() : value.toString();
        return keyPrefix
                + RESERVED.matcher(text)
                        .replaceAll(found -> "%"
                                + HexFormat.of().withUpperCase().toHexDigits((byte)
                                        found.group().charAt(0)));
    }

    @Nullable Object id(T entity) {
        return accessor(entity).getProperty(id);
    }

    <S extends T> S withId(S entity, @Nullable Object value) {
        return with(entity, id, value);
    }

    Object newId() {
        if (id.getType() != String.class && id.getType() != UUID.class) {
            throw invalid(type, "has no id, and only a String or UUID is generated (cure: set the id before saving)");
        }
        UUID random = UUID.randomUUID();
        return id.getType() == UUID.class ? random : random.toString();
    }

    /** The id in a key, as text. */
    String idOf(String key) {
        return ESCAPED.matcher(key.substring(keyPrefix.length()))
                .replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1)))));
    }

    boolean isVersioned() {
        return version != null;
    }

    /** Whether the version is the ETag itself, not a counter. */
    boolean hasEtagVersion() {
        return version != null && version.getType() == String.class;
    }

    /** Null if the entity has never been saved, or if its class has no version. */
    @Nullable Object version(T entity) {
        if (version == null) {
            return null;
        }
        Object value = accessor(entity).getProperty(version);
        boolean isUnset = version.getType().isPrimitive()
                ? value instanceof Number number && number.longValue() == 0
                : "".equals(value);
        return isUnset ? null : value;
    }

    /** As in other Spring Data modules, a counter begins with 0, or with 1 if it is primitive. */
    Number nextCounter(@Nullable Object counter) {
        if (counter instanceof Integer small) {
            return small + 1;
        }
        if (counter instanceof Long large) {
            return large + 1;
        }
        return version != null && version.getType().isPrimitive() ? 1 : 0;
    }

    <S extends T> S withVersion(S entity, @Nullable Object value) {
        return version == null ? entity : with(entity, version, value);
    }

    private <S extends T> S with(S entity, PersistentProperty<?> property, @Nullable Object value) {
        Object given = value == null && property.getType().isPrimitive() ? Integer.valueOf(0) : value;
        PersistentPropertyAccessor<S> accessor = accessor(entity);
        accessor.setProperty(
                property, DefaultConversionService.getSharedInstance().convert(given, boxed(property)));
        return accessor.getBean();
    }

    /** That of the entity's own class, so that the copy of a subclass is complete. */
    private <S extends T> PersistentPropertyAccessor<S> accessor(S entity) {
        PersistentEntity<?, ?> own = mapping.getRequiredPersistentEntity(ClassUtils.getUserClass(entity));
        return own.getPropertyAccessor(entity);
    }
}
