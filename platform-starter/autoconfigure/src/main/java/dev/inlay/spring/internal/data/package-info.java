/** Implements the repositories of Spring Data. */
@NullMarked
package dev.inlay.spring.internal.data;

import org.jspecify.annotations.NullMarked;
