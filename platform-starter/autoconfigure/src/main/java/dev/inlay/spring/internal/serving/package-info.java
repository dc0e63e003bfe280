/**
 * Passes calls from other applications to this one.
 */
@NullMarked
package dev.inlay.spring.internal.serving;

import org.jspecify.annotations.NullMarked;
