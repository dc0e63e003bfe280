/** What several kits share. */
@NullMarked
package dev.inlay.testkit.internal;

import org.jspecify.annotations.NullMarked;
