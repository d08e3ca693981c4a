package com.example;

public record Notification(long order, String status) {}
