/** {@code inlay jobs}. */
@NullMarked
package dev.inlay.cli.jobs;

import org.jspecify.annotations.NullMarked;
