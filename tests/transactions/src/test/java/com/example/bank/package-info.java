@NullMarked
package com.example.bank;

import org.jspecify.annotations.NullMarked;
