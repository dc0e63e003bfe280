/** Validates manifests for {@code inlay doctor}, which has no validator of its own. */
@NullMarked
package dev.inlay.sidecar.validation;

import org.jspecify.annotations.NullMarked;
