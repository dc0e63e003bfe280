/** Checks the working tree against the newest release in {@code releases.txt}, which is built from the history of git. */
@NullMarked
package dev.inlay.releases;

import org.jspecify.annotations.NullMarked;
