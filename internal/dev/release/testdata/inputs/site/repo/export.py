import legacy

legacy.export("select city, n from mart.cities where n > " + legacy.threshold())
