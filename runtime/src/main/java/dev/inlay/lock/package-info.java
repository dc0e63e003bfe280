/** The building block for distributed locks. */
@NullMarked
package dev.inlay.lock;

import org.jspecify.annotations.NullMarked;
