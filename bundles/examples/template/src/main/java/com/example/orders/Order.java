package com.example.orders;

public record Order(long id, String item, int quantity) {}
