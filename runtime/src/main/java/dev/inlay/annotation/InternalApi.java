package dev.inlay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type or member that is public only because Inlay's own modules share it. It is not meant for applications or
 * components, and the Javadoc leaves it out. Code that was compiled against it keeps linking in later releases.
 *
 * <p>Nested types are covered by the annotation of the enclosing type.
 *
 * <p>No further type or member gets this annotation; Inlay's build refuses that. New plumbing is package-private or in a package
 * named {@code internal}, where it can change or disappear in any release.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface InternalApi {}
