/** Reads secrets within the scopes of the Configuration. */
@NullMarked
package dev.inlay.internal.secret;

import org.jspecify.annotations.NullMarked;
