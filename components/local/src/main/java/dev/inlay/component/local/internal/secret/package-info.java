/**
 * Secret stores for one machine: a JSON file, or environment variables.
 */
@NullMarked
package dev.inlay.component.local.internal.secret;

import org.jspecify.annotations.NullMarked;
