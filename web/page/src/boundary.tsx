import {Component, type ReactNode} from 'react'
import {isComponent} from './component/mode'
import {t} from './messages'
import {Failure} from './state'

interface Props {
  /** The children are tried again when this changes. */
  resetOn: unknown
  children: ReactNode
}

/** Shows a failure in place of a view whose code could not be loaded, or that has thrown an error. */
export class Boundary extends Component<Props, {error?: Error | undefined}> {
  state: {error?: Error | undefined} = {}

  static getDerivedStateFromError(error: Error): {error: Error} {
    // Browsers reject the import of a file that they can't fetch with a TypeError, in words of their own.
    return {error: error instanceof TypeError && /import|module/i.test(error.message) ? new Error(t('offline')) : error}
  }

  componentDidUpdate(before: Props): void {
    if (this.state.error && before.resetOn !== this.props.resetOn) this.setState({error: undefined})
  }

  render(): ReactNode {
    const {error} = this.state
    const retry = () => (isComponent ? this.setState({error: undefined}) : location.reload())
    return error ? <Failure error={error} retry={retry} /> : this.props.children
  }
}
