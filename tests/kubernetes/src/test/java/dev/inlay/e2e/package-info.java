/** End-to-end tests on a real Kubernetes cluster. */
@NullMarked
package dev.inlay.e2e;

import org.jspecify.annotations.NullMarked;
