name: tides
vars: {unit: feet}
