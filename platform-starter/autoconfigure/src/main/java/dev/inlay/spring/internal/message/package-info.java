/**
 * Conversion between the message types of Spring and of the runtime.
 */
@NullMarked
package dev.inlay.spring.internal.message;

import org.jspecify.annotations.NullMarked;
