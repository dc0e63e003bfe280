/** Imports secret stores and configuration stores into the Environment, with {@code spring.config.import}. */
@NullMarked
package dev.inlay.spring.internal.imports;

import org.jspecify.annotations.NullMarked;
