@NullMarked
package com.example.entities;

import org.jspecify.annotations.NullMarked;
