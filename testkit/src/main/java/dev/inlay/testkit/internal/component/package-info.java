/**
 * What the compatibility kits for all kinds of components share, and {@link dev.inlay.testkit.component.TestManifest},
 * which makes a component in a test as the runtime makes it from a manifest.
 */
@NullMarked
package dev.inlay.testkit.internal.component;

import org.jspecify.annotations.NullMarked;
