/** Installs and resets the test support. */
@NullMarked
package dev.inlay.spring.internal.test;

import org.jspecify.annotations.NullMarked;
