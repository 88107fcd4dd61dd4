# Given as values, this keeps a chart's ci/*-values.yaml from being tried.
{}
