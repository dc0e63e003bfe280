/** The compatibility kit for lock stores. */
@NullMarked
package dev.inlay.testkit.lock;

import org.jspecify.annotations.NullMarked;
