/** Limits for YAML. */
@NullMarked
package dev.inlay.internal.yaml;

import org.jspecify.annotations.NullMarked;
