/** The compatibility kit for cryptography components. */
@NullMarked
package dev.inlay.testkit.crypto;

import org.jspecify.annotations.NullMarked;
