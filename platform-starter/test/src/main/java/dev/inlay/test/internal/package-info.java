/** Components that exist only in tests. */
@NullMarked
package dev.inlay.test.internal;

import org.jspecify.annotations.NullMarked;
